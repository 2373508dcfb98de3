package story

import _ "highwater/internal/testutil/fixedseed"
