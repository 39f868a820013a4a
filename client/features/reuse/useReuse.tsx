import { CalendarPlus, LayoutTemplate, type LucideIcon } from 'lucide-react'
import { type ComponentType, type ReactNode, useState } from 'react'
import { mayCreatePlan } from '#shared/record/permissions.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { nextPlanLabel } from '../../i18n/nextPlan.ts'
import { isFilled, Slot } from '../../plugins/Slot.tsx'
import { templateWords } from './messages.ts'
import { lazyDialog } from '../../ui/lazyDialog.tsx'
import { useMe } from '../../ui/useMe.ts'
import type { ReusedPlan, ReuseProps } from './props.ts'

const NextPlanDialog = (props: ReuseProps): ReactNode => <Slot name="nextPlanDialog" {...props} />
const SaveTemplateDialog = lazyDialog(() => import('./SaveTemplateDialog.tsx'))

type ReuseAction = { name: string; icon: LucideIcon; run: () => void }
/** In the order of a menu. */
export type ReuseActions = Partial<Record<'nextYear' | 'saveTemplate', ReuseAction>>
type Reuse = {
  /** None for those who cannot create plans. */
  actionsFor: (plan: () => ReusedPlan) => ReuseActions
  dialog: ReactNode
}

export function useReuse(): Reuse {
  const me = useMe()
  const language = useLanguage()
  const { save } = useMessages(templateWords)
  const [open, setOpen] = useState<{ Dialog: ComponentType<ReuseProps>; plan: ReusedPlan } | null>(null)
  return {
    actionsFor: (plan) =>
      mayCreatePlan(me.role)
        ? {
            ...(isFilled('nextPlanDialog') && {
              nextYear: {
                name: nextPlanLabel(plan().title, language),
                icon: CalendarPlus,
                run: () => setOpen({ Dialog: NextPlanDialog, plan: plan() }),
              },
            }),
            saveTemplate: {
              name: save,
              icon: LayoutTemplate,
              run: () => setOpen({ Dialog: SaveTemplateDialog, plan: plan() }),
            },
          }
        : {},
    dialog: open && <open.Dialog plan={open.plan} onClose={() => setOpen(null)} />,
  }
}
