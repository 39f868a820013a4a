import { prefetch } from '../../lib/prefetch.ts'

export const loadEngine = prefetch(() => import('./engine.ts'))

export type Engine = Awaited<ReturnType<typeof loadEngine>>
