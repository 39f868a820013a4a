import type { SharedPlugin } from '../types.ts'
import { httpsApi } from './routes.ts'

export const office: SharedPlugin = { routes: { https: httpsApi } }
