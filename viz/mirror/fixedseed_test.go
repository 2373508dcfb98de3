package mirror

import _ "highwater/internal/testutil/fixedseed"
