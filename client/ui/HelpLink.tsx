import { commonWords } from '../i18n/common.ts'
import { useMessages } from '../i18n/messages.ts'
import { helpAddress, type HelpTopic } from './helpTopics.ts'

/** Opens a part of the manual in a new tab, so that a half-filled form stays. */
export function HelpLink({ topic }: { topic: HelpTopic }) {
  return (
    <a className="help-link" href={helpAddress(topic)} target="_blank" hrefLang="zh-Hans">
      {useMessages(commonWords).help}
    </a>
  )
}
