import { readWarnings } from '#shared/text/factWarnings.ts'
import { useFront } from '../../lib/useFront.ts'
import { lazyComponent } from '../../ui/lazyComponent.tsx'
import type { OpenWarningsProps } from './OpenWarnings.tsx'

const OpenWarnings = lazyComponent<OpenWarningsProps>(
  () => import('./OpenWarnings.tsx'),
  () => null,
)

/** Above the text. It loads the fact checker only if a pasted version left warnings. */
export function FactNote(props: OpenWarningsProps) {
  const hasWarnings = useFront(props.doc, () => readWarnings(props.doc).length > 0)
  return hasWarnings && <OpenWarnings {...props} />
}
