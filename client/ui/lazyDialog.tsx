import { type ComponentType, useEffect, useState } from 'react'
import { commonWords } from '../i18n/common.ts'
import { useMessages } from '../i18n/messages.ts'
import { prefetch, loadNow } from '../lib/prefetch.ts'
import { NativeDialog } from './NativeDialog.tsx'
import { Button } from './Button.tsx'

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
    const [Loaded, setLoaded] = useState<ComponentType<Props> | 'missing' | null>(null)
    const [error, setError] = useState<{ cause: unknown } | null>(null)
    useEffect(() => {
      loadNow(load).then(
        (module) => setLoaded(() => module?.default ?? 'missing'),
        (cause: unknown) => setError({ cause }),
      )
    }, [])
    if (error !== null) throw error.cause
    if (Loaded === null) return null
    return Loaded === 'missing' ? (
      <OfflineNotice onClose={() => props.onClose(false)} />
    ) : (
      <Loaded {...props} />
    )
  }
}

function OfflineNotice({ onClose }: { onClose: () => void }) {
  const words = useMessages(commonWords)
  return (
    <NativeDialog label={words.needsNetwork} onClose={onClose}>
      <p>{words.needsNetwork}</p>
      <Button type="submit">{words.close}</Button>
    </NativeDialog>
  )
}
