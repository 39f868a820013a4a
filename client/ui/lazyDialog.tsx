import { type ComponentType, useEffect, useState } from 'react'
import { commonWords } from '../i18n/common.ts'
import { useMessages } from '../i18n/messages.ts'
import { prefetch, loadNow } from '../lib/prefetch.ts'
import { NativeDialog } from './NativeDialog.tsx'
import { Button } from './Button.tsx'

type Problem = 'needsNetwork' | 'loadFailed'
type Closable = { onClose: (isDone: false) => void }

/**
 * Loads a dialog on demand. Offline it shows a notice and does not retry, because a dialog that pops up later would
 * interrupt the user.
 */
export function lazyDialog<Props extends Closable>(
  load: () => Promise<{ default: ComponentType<Props> }>,
): ComponentType<Props> {
  prefetch(load)
  return function Dialog(props: Props) {
    const [Loaded, setLoaded] = useState<ComponentType<Props> | Problem | null>(null)
    useEffect(() => {
      loadNow(load).then(
        (module) => setLoaded(() => module?.default ?? 'needsNetwork'),
        (cause: unknown) => {
          console.warn(cause)
          setLoaded('loadFailed')
        },
      )
    }, [])
    if (Loaded === null) return null
    return typeof Loaded === 'string' ? (
      <Notice problem={Loaded} onClose={() => props.onClose(false)} />
    ) : (
      <Loaded {...props} />
    )
  }
}

function Notice({ problem, onClose }: { problem: Problem; onClose: () => void }) {
  const words = useMessages(commonWords)
  return (
    <NativeDialog label={words[problem]} onClose={onClose}>
      <p>{words[problem]}</p>
      <Button type="submit">{words.close}</Button>
    </NativeDialog>
  )
}
