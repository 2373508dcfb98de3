package drill

import _ "highwater/internal/testutil/fixedseed"
