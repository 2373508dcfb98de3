package secret

import _ "highwater/internal/testutil/fixedseed"
