import { commonWords } from '../i18n/common.ts'
import { useMessages } from '../i18n/messages.ts'
import { navigate } from '../lib/router.ts'

/** Returns to the home page from an error page. */
export function HomeButton() {
  const words = useMessages(commonWords)
  return (
    <button type="button" className="primary" onClick={() => navigate('/', { replace: true })}>
      {words.home}
    </button>
  )
}
