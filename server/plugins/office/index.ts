import type { ServerPlugin } from '../types.ts'
import { LanHttps } from './https/lanHttps.ts'
import { httpsRoutes } from './https/routes.ts'

/** Running on one office PC. The launcher and the download's build are programs of their own, and need no hook. */
export const office: ServerPlugin = {
  routes: [httpsRoutes],
  https: (options) => new LanHttps(options),
}
