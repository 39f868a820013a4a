import type { ComponentType, ReactNode } from 'react'
import { prefetch } from '../../lib/prefetch.ts'
import { Slot } from '../../plugins/Slot.tsx'
import type { Slots } from '../../plugins/types.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import type { TextSession } from '../../sync/session/sessionManager.ts'
import type { ShownPlan } from '../../sync/session/usePlanSession.ts'
import { lazyComponent } from '../../ui/lazyComponent.tsx'
import { Loading } from '../../ui/Loading.tsx'
import { OpenFailureNote } from './OpenFailureNote.tsx'
import type { AppLocation } from './ShellHeader.tsx'
import { useFullSession } from './useFullSession.ts'

const Materials = lazyComponent<{ session: PlanSession }>(
  prefetch(() => import('../../features/materials/Materials.tsx')),
  () => <Loading className="soft" />,
)

type Body = ComponentType<{ session: PlanSession }>

function WithSession({ text, Body }: { text: TextSession; Body: Body }) {
  const session = useFullSession(text)
  return session && <Body session={session} />
}

export type TabBodyProps = AppLocation & Pick<Slots['progressTab'], 'onCurrent'> & { opened: ShownPlan }

/** What the tabs without the editor show below the stage bar. */
export default function TabBody({ plan, tab, opened, onCurrent }: TabBodyProps) {
  const { text, error } = opened
  const withSession = (Body: Body): ReactNode => {
    if (text !== null) return <WithSession key={text.doc.guid} text={text} Body={Body} />
    return error === null ? <Loading className="soft" /> : <OpenFailureNote {...opened} />
  }
  const props = { plan, onCurrent, lacksText: error !== null, withSession }
  return (
    <main className="plan-body">
      {tab === 'progress' && <Slot name="progressTab" {...props} />}
      {tab === 'year' && <Slot name="yearTab" {...props} />}
      {tab === 'materials' && withSession(Materials)}
    </main>
  )
}
