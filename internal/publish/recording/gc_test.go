package recording

import _ "highwater/internal/testutil/lessgc"
