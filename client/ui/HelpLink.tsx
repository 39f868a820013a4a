import { commonWords } from '../i18n/common.ts'
import { useLanguage } from '../i18n/language.ts'
import { useMessages } from '../i18n/messages.ts'
import { helpAddress, type HelpTopic } from './helpTopics.ts'

/** Opens a part of the manual in a new tab, so that a half-filled form stays. */
export function HelpLink({ topic }: { topic: HelpTopic }) {
  const language = useLanguage()
  return (
    <a
      className="help-link"
      href={helpAddress(language, topic)}
      target="_blank"
      hrefLang={language === 'en' ? 'en' : 'zh-Hans'}
    >
      {useMessages(commonWords).help}
    </a>
  )
}
