package desktop

import _ "highwater/internal/testutil/lessgc"
