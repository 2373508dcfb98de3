package producer

import _ "highwater/internal/testutil/fixedseed"
