import { lazyDialog } from '../../ui/lazyDialog.tsx'

export const LazyReviewDialog = lazyDialog(() => import('./ReviewDialog.tsx'))
