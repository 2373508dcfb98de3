package logscan

import _ "highwater/internal/testutil/lessgc"
