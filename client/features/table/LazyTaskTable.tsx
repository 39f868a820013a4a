import { prefetch } from '../../lib/prefetch.ts'
import { lazyComponent } from '../../ui/lazyComponent.tsx'
import { Loading } from '../../ui/Loading.tsx'
import type { TaskTableProps } from './TaskTable.tsx'

export const LazyTaskTable = lazyComponent<TaskTableProps>(
  prefetch(() => import('./TaskTable.tsx')),
  () => <Loading className="soft plan-loading" />,
)
