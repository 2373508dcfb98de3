package forecast

import _ "highwater/internal/testutil/fixedseed"
