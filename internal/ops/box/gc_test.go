package box

import _ "highwater/internal/testutil/lessgc"
