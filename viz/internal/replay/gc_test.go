package replay

import _ "highwater/internal/testutil/lessgc"
