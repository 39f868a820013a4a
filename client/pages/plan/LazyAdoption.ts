import { lazyComponent } from '../../ui/lazyComponent.tsx'
import { prefetch } from '../../lib/prefetch.ts'
import type { AdoptionProps } from './Adoption.tsx'

export const LazyAdoption = lazyComponent<AdoptionProps>(
  prefetch(() => import('./Adoption.tsx')),
  () => null,
)
