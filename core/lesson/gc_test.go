package lesson

import _ "highwater/internal/testutil/lessgc"
