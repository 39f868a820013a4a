import type { RouteGroup } from '#shared/wire/route.ts'

/** What a plugin adds for both sides. `index.ts` lists them. */
export type SharedPlugin = {
  /** Groups of the route table, by their name in the OpenAPI document. */
  routes: Record<string, RouteGroup>
}
