import type { SharedPlugin } from '../types.ts'
import { affiliationApi } from './routes/affiliation.ts'
import { federationApi } from './routes/federation.ts'

export const federation: SharedPlugin = { routes: { affiliation: affiliationApi, federation: federationApi } }
