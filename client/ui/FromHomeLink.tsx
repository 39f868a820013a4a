import type { ReactNode } from 'react'
import { useLanguage } from '../i18n/language.ts'
import { messages, useMessages } from '../i18n/messages.ts'
import { fromHomeAddress } from './helpTopics.ts'

const linkWords = messages({
  'zh-Hans': { title: '怎样在家也能用' },
  en: { title: 'Reach it from home' },
})

/** Opens the page on a public server in a new tab, so that a link that is shown only once stays. */
export function FromHomeLink(): ReactNode {
  return (
    <a href={fromHomeAddress(useLanguage())} target="_blank">
      {useMessages(linkWords).title}
    </a>
  )
}
