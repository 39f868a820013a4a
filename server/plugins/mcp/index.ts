import type { ServerPlugin } from '../types.ts'
import { mcpRoutes } from './routes.ts'

/** The Model Context Protocol, by which a committee's own assistant reads a plan and suggests changes. */
export const mcp: ServerPlugin = { rootRoutes: [mcpRoutes], tokenPaths: ['/mcp'] }
