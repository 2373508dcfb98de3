package layout

import _ "highwater/internal/testutil/lessgc"
