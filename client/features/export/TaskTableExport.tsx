import { Download } from 'lucide-react'
import { TooManyRowsError } from '#shared/documents/export/rowLimit.ts'
import { MAX_EXPORT_ROWS } from '#shared/plan/limits.ts'
import type { Grouping } from '#shared/reading/table/groups.ts'
import { useMessages } from '../../i18n/messages.ts'
import { loadNow, prefetch } from '../../lib/prefetch.ts'
import { NetworkError } from '../../api/errors.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Button } from '../../ui/Button.tsx'
import { Menu, MenuItem } from '../../ui/Menu.tsx'
import { Toast, useToast } from '../../ui/Toast.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useTask } from '../../ui/useTask.ts'
import { commonWords } from '../../i18n/common.ts'
import { exportWords } from './messages.ts'

const loadSaver = () => import('./saveTaskTable.ts')
prefetch(loadSaver)

/** Saves the 任务分解表, grouped as the table on screen is. */
export function TaskTableExport({ session, grouping }: { session: PlanSession; grouping: Grouping }) {
  const words = useMessages(exportWords)
  const common = useMessages(commonWords)
  const me = useMe()
  const task = useTask<void>()
  const [problem, showProblem] = useToast()

  const save = async (format: 'xlsx' | 'docx'): Promise<void> => {
    showProblem('')
    try {
      const saver = await loadNow(loadSaver)
      if (saver === null) throw new NetworkError()
      await saver.saveTaskTable(me, session, format, grouping)
    } catch (cause) {
      if (cause instanceof NetworkError) return showProblem(common.needsNetwork)
      if (cause instanceof TooManyRowsError) return showProblem(words.tooManyRows(MAX_EXPORT_ROWS))
      console.error('export:', cause)
      showProblem(words.failed)
    }
  }
  const trigger = (
    <Button variant="quiet" small aria-label={words.tasks.export} aria-busy={task.isRunning}>
      <Download size={16} aria-hidden />
      {task.isRunning ? words.working : words.export}
    </Button>
  )
  return (
    <>
      <Menu trigger={trigger}>
        {(['xlsx', 'docx'] as const).map((format) => (
          <MenuItem key={format} onClick={() => task.run(() => save(format))}>
            {words.formats[format]}
          </MenuItem>
        ))}
      </Menu>
      <Toast text={problem} className="toast-top" urgent />
    </>
  )
}
