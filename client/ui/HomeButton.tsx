import { commonWords } from '../i18n/common.ts'
import { useMessages } from '../i18n/messages.ts'
import { navigate } from '../lib/router.ts'
import { Button } from './Button.tsx'

/** Returns to the home page from an error page. */
export function HomeButton() {
  const words = useMessages(commonWords)
  return (
    <Button variant="primary" onClick={() => navigate('/', { replace: true })}>
      {words.home}
    </Button>
  )
}
