import type { Hono } from 'hono'
import { openApiDocument } from '#shared/wire/openApi.ts'
import { openApi } from '#shared/wire/routes/openApi.ts'
import type { Deps } from '../../features/deps.ts'
import { cookieName } from './auth.ts'
import { apiRouter } from './router.ts'

export function openApiRoutes(deps: Deps): Hono {
  const { routes, handle } = apiRouter(deps)
  let document: ReturnType<typeof openApiDocument> | undefined
  handle(openApi.get, async () => (document ??= openApiDocument(cookieName(deps))))
  return routes
}
