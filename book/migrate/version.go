package migrate

// Version numbers the stored forms that this program writes. A link that holds a user's commands or
// moves carries it in the key v.
const Version = 18
