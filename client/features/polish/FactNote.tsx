import { useCallback, useSyncExternalStore } from 'react'
import { readWarnings } from '#shared/text/factWarnings.ts'
import { FRONT } from '#shared/text/roots.ts'
import { lazyComponent } from '../../ui/lazyComponent.tsx'
import type { OpenWarningsProps } from './OpenWarnings.tsx'

const OpenWarnings = lazyComponent<OpenWarningsProps>(
  () => import('./OpenWarnings.tsx'),
  () => null,
)

/** Above the text. It loads the fact checker only if a pasted version left warnings. */
export function FactNote(props: OpenWarningsProps) {
  const { doc } = props
  const subscribe = useCallback(
    (listener: () => void) => {
      doc.getMap(FRONT).observe(listener)
      return () => doc.getMap(FRONT).unobserve(listener)
    },
    [doc],
  )
  const hasWarnings = useSyncExternalStore(subscribe, () => readWarnings(doc).length > 0)
  return hasWarnings && <OpenWarnings {...props} />
}
