package line

import _ "highwater/internal/testutil/fixedseed"
