import { type ReactNode, useId } from 'react'

type SectionProps = { title: string; about: ReactNode; control?: ReactNode; children?: ReactNode }

/** One setting: its name and explanation, with its control at the far end. */
export function SettingSection({ title, about, control, children }: SectionProps): ReactNode {
  const id = useId()
  return (
    <section className="box stack" aria-labelledby={id}>
      <div className="row nowrap gap-4">
        <div className="grow stack gap-1">
          <h2 id={id}>{title}</h2>
          <p className="soft">{about}</p>
        </div>
        {control}
      </div>
      {children}
    </section>
  )
}

type SwitchProps = { label: string; isOn: boolean; onChange: (isOn: boolean) => void }

export function Switch({ label, isOn, onChange }: SwitchProps): ReactNode {
  return (
    <button
      type="button"
      role="switch"
      className="switch"
      aria-label={label}
      aria-checked={isOn}
      onClick={() => onChange(!isOn)}
    />
  )
}
