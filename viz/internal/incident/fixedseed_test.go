package incident_test

import _ "highwater/internal/testutil/fixedseed"
