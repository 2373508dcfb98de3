package strip

import _ "highwater/internal/testutil/fixedseed"
