import { StorageError } from '../../api/errors.ts'
import { prefetch } from '../../lib/prefetch.ts'
import type { ShownPlan } from '../../sync/session/usePlanSession.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { lazyComponent } from '../../ui/lazyComponent.tsx'
import { Loading } from '../../ui/Loading.tsx'

const UnreadableNote = lazyComponent(
  prefetch(() => import('../../features/status/UnreadableNote.tsx')),
  () => <Loading className="soft" />,
)

/** Says why a plan has no text to show. */
export const OpenFailureNote = ({ error, workWithoutStorage }: Omit<ShownPlan, 'text'>) =>
  error instanceof StorageError ? (
    <UnreadableNote onWorkWithout={workWithoutStorage} />
  ) : (
    <ErrorNote error={error} />
  )
