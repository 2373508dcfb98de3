package trace

import _ "highwater/internal/testutil/fixedseed"
