import { Tabs as Base } from '@base-ui/react/tabs'
import type { ReactNode } from 'react'

type Tab<Id> = {
  id: Id
  label: ReactNode
  panel: ReactNode
  /** Keeps the panel's state while another tab is shown. */
  keepMounted?: boolean
}

type TabsProps<Id> = Pick<Base.List.Props, 'aria-label' | 'activateOnFocus'> & {
  tabs: readonly Tab<Id>[]
  value: Id
  onChange: (id: Id) => void
}

/** Mounts only the selected tab's panel. */
export function Tabs<Id extends string>({ tabs, value, onChange, ...list }: TabsProps<Id>) {
  return (
    <Base.Root value={value} onValueChange={onChange}>
      <Base.List {...list} className="tabs">
        {tabs.map(({ id, label }) => (
          <Base.Tab key={id} value={id}>
            {label}
          </Base.Tab>
        ))}
      </Base.List>
      {tabs.map(
        ({ id, panel, keepMounted = false }) =>
          (id === value || keepMounted) && (
            <Base.Panel key={id} value={id} keepMounted tabIndex={0}>
              {panel}
            </Base.Panel>
          ),
      )}
    </Base.Root>
  )
}
