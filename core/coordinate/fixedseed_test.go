package coordinate

import _ "highwater/internal/testutil/fixedseed"
