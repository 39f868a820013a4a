import { openApiDocument } from '#shared/wire/openApi.ts'
import { openApi } from '#shared/wire/routes/openApi.ts'
import type { Deps } from '../../features/deps.ts'
import { cookieName } from './auth.ts'
import type { Handle } from './router.ts'

export function openApiRoutes(handle: Handle, deps: Deps): void {
  let document: ReturnType<typeof openApiDocument> | undefined
  handle(openApi.get, async () => (document ??= openApiDocument(cookieName(deps))))
}
