package history

import _ "highwater/internal/testutil/lessgc"
