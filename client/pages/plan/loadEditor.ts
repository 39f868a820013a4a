import { prefetch } from '../../lib/prefetch.ts'
import { loadModule } from '../../ui/lazyComponent.tsx'

export const loadEditor = prefetch(() => import('./OpenPlan.tsx'))

// main.tsx imports this first, so that on a plan's address the editor downloads while the rest of the app starts.
// A preload in the page would share the line with `index`, and delay the requests for the user and the text.
// The page loads it again, and shows the error.
if (location.pathname.startsWith('/plan/')) loadModule(loadEditor).catch(() => undefined)
