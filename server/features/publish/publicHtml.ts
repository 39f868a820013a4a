import { documentHtml, escapeHtml, htmlPage } from '#shared/documents/export/html.ts'
import { paperFactsOf } from '#shared/documents/papers/facts.ts'
import { noticePeriodOf, PUBLIC_NOTICE_WORDS } from '#shared/documents/papers/publicNotice.ts'
import { inLanguages } from '#shared/documents/papers/words.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import type { RenderedDocument } from '#shared/reading/render/tree.ts'
import { CORRECTION_WORDS } from '#shared/record/adoption/explainCorrections.ts'
import type { Round } from '#shared/record/adoption/rounds.ts'
import type { Meeting } from '#shared/record/meeting.ts'
import type { Publication } from '#shared/record/publicity.ts'
import { ICP_REGISTER } from '#shared/wire/routes/server.ts'

const WORDS = inLanguages({
  'zh-Hans': {
    title: '公示',
    open: '公示中',
    ended: '公示期已结束',
    superseded: '本计划已经修订，以下不是最新版本。',
    object: '在线提出异议',
    vote: (headcount: string, votes: string) => `表决情况：${headcount}，${votes}。`,
  },
  'zh-Hant': {
    title: '公示',
    open: '公示中',
    ended: '公示期已結束',
    superseded: '本計畫已經修訂，以下不是最新版本。',
    object: '線上提出異議',
    vote: (headcount, votes) => `表決情形：${headcount}，${votes}。`,
  },
  en: {
    title: 'Public notice',
    open: 'open',
    ended: 'ended',
    superseded: 'This plan has been amended. The text below is not the latest version.',
    object: 'Object online',
    vote: (headcount, votes) => `Vote: ${headcount}; ${votes}.`,
  },
})

const NOTICE_CSS = `
.notice { padding: 24px 16px; background: #f6f3ee; color: #222; font: 16px/1.8 system-ui, sans-serif; overflow-wrap: anywhere; }
.notice > * { max-width: 156mm; margin: 0 auto 4px; text-indent: 0; }
.notice h1 { margin-bottom: 12px; color: #a32119; font: 700 28px/1.4 system-ui, sans-serif; text-align: center; }
.notice strong, .notice a { color: #a32119; }
.notice a { display: inline-block; padding: 8px 0; }
.notice + article + .notice { font-size: 14px; }
.notice:lang(en) { font: 15px/1.5 Arial, 'Liberation Sans', sans-serif; }
.notice h1:lang(en) { color: inherit; font: 700 20px/1.4 Arial, 'Liberation Sans', sans-serif; text-align: left; }
@media print { .notice { margin: 24px 0; border: 0.5pt solid; } .notice a { display: none; } }
`

const FILING_CSS = `
body > footer { padding: 8px 16px; font: 14px/1.8 system-ui, sans-serif; text-align: center; overflow-wrap: anywhere; }
body > footer a { display: inline-block; padding: 8px 0; color: #555; }
@media print { body > footer { display: none; } }
`

type PageFacts = {
  plan: PlanId
  page: Publication
  committee: string
  isOpen: boolean
  isSuperseded: boolean
  locale: string | undefined
  icp: string | undefined
}

const line = (text: string | false | undefined): string => (text ? `<p>${escapeHtml(text)}</p>` : '')

/** The notice, the adopted text, then the totals and the code. Shows no voter, comment or objection. */
export function publicHtml(
  document: RenderedDocument,
  meeting: Meeting,
  round: Round,
  pageFacts: PageFacts,
): string {
  const { plan, page, committee, isOpen, isSuperseded, locale, icp } = pageFacts
  const { lang, title } = document
  const [own, notice] = [WORDS[lang], PUBLIC_NOTICE_WORDS[lang]]
  const facts = paperFactsOf({
    lang,
    locale,
    title,
    committee,
    meeting,
    roll: [],
    fingerprint: round.fingerprint,
    isAmendment: round.amends !== undefined,
    report: null,
  })
  const { words, figures } = facts
  const isVoid = round.status === 'void'
  const voided = CORRECTION_WORDS[lang]
  const opening = [
    `<h1>${own.title}${isVoid ? words.aside(voided.void) : ''}</h1>`,
    isSuperseded ? `<p><strong>${own.superseded}</strong></p>` : '',
    isVoid ? `<p><strong>${voided.voided}</strong></p>` : line(notice.adopted(facts)),
    ...facts.corrections.map(line),
    `<p><strong>${notice.period(...noticePeriodOf(page, facts))}${words.aside(isOpen ? own.open : own.ended)}</strong></p>`,
    line(isOpen && notice.objections(committee)),
    line(words.contact + words.colon + (page.contact || committee)),
    isOpen ? `<p><a href="/plan/${plan}?step=object">${own.object}</a></p>` : '',
  ]
  const closing =
    line(own.vote(words.headcount(figures, facts.voters), words.votes(figures))) +
    line(facts.ownRule) +
    line(facts.codeLine)
  const body = `<main><div class="notice">${opening.join('')}</div><article>${documentHtml(document)}</article><div class="notice">${closing}</div></main>`
  if (icp === undefined) return htmlPage(document, body, { css: NOTICE_CSS })
  const filing = `<footer><a href="${ICP_REGISTER}" lang="zh-Hans">${escapeHtml(icp)}</a></footer>`
  return htmlPage(document, body + filing, { css: NOTICE_CSS + FILING_CSS })
}

export const NOT_FOUND_HTML = htmlPage(
  { lang: 'zh-Hans', title: '页面不存在' },
  '<main><article><h1>页面不存在</h1><p>链接有误，或公示已撤下。</p><p lang="zh-Hant">連結有誤，或公示已撤下。</p>' +
    '<p lang="en">The link is wrong, or the page was unpublished.</p></article></main>',
)
