import type { RefObject } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import type { PlanRow } from '#shared/wire/api.ts'
import { planApi } from '#shared/wire/routes/plans.ts'
import { call } from '../../api/call.ts'
import { ResponseError } from '../../api/errors.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { planListWords } from './messages/planList.ts'
import { ConfirmDialog } from '../../ui/ConfirmDialog.tsx'

type DeletePlanDialogProps = {
  plans: readonly PlanRow[]
  /** How many more were selected but cannot be deleted. */
  skipped: number
  focusAfter: RefObject<HTMLElement | null>
  onDeleted: (plans: readonly PlanId[]) => void
  onClose: () => void
}

/** Confirms moving plans to the trash. */
export function DeletePlanDialog({ plans, skipped, focusAfter, onDeleted, onClose }: DeletePlanDialogProps) {
  const words = useMessages(planListWords)
  const common = useMessages(commonWords)
  const deleteAll = async (): Promise<void> => {
    const deleted: PlanId[] = []
    const errors: unknown[] = []
    for (const { id } of plans) {
      try {
        await call(planApi.remove, { params: { plan: id } })
        deleted.push(id)
      } catch (error) {
        // An earlier attempt or a colleague has deleted it.
        if (error instanceof ResponseError && error.code === 'not-found') deleted.push(id)
        else errors.push(error)
        if (!(error instanceof ResponseError)) break
      }
    }
    if (deleted.length > 0) onDeleted(deleted)
    if (errors.length > 0) throw errors[0]
  }
  return (
    <ConfirmDialog
      title={words.deleteTitle}
      action={common.delete}
      isReady={plans.length > 0}
      focusAfter={focusAfter}
      onConfirm={deleteAll}
      onClose={onClose}
    >
      {skipped > 0 && <p className="warning-note">{words.undeletable(skipped)}</p>}
      {plans.length > 0 && (
        <>
          <p>{words.deleteBody}</p>
          <ul>
            {plans.map(({ id, title }) => (
              <li key={id}>{title ?? common.untitled}</li>
            ))}
          </ul>
        </>
      )}
    </ConfirmDialog>
  )
}
