import { Buffer } from 'buffer'

// The .doc reader expects Node's global.
Object.assign(globalThis, { Buffer })
