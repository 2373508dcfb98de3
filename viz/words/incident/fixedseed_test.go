package incident_test

import _ "highwater/tests/support/fixedseed"
