package link

import _ "highwater/internal/testutil/fixedseed"
