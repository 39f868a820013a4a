/**
 * Finds the notes that may take back a row's tick. Showing one needlessly costs a click, so the rules are broad: they
 * look for the few characters and stems from which words of negation and delay are built.
 */
import { keyTerms, normal } from '#shared/documents/polish/terms.ts'
import { pattern, withFlags, words } from '#shared/reading/reader/text.ts'
import type { ProgressRow } from '../progress/rows.ts'

const NEGATION =
  /[不没未无非否冇]|(?:\b(?:no|not|none|nobody|nothing|never|neither|nor|cannot|without|un(?!ion|i[tv])[a-z]{3,})|n['’]t|(?:did|was|were|could|has|have)nt)\b/u
/** Words that say that the work was stopped, fell short, was moved or is still to come. */
const CHANGE =
  /[停撤弃废砍缺差欠仅只延迟缓拖搁改挪移换暂待尚再另将拟]|取消|中[止断]|终止|作罢|泡汤|黄了|告吹|落空|夭折|流产|失败|[推调放]到|推后|调整/u
const LATER = /下个?(?:次|周|月|季|学期|半年)|[明来次]年|[年节以日之]后|[准筹]备|打算|计划|预计|还在/u
const CHANGE_STEMS = words`
  cancel postpon delay defer resched rearrang mov push shift drop scrap skip abandon shelv suspend paus stop halt ax
  withdr fail miss lack replac wait await`
const CHANGE_WORDS = words`off back late later next until yet still instead only partly pending will planned tb[acd]`
const ENGLISH_CHANGE = pattern`\b(?:${CHANGE_STEMS}[a-z]{0,7}|${CHANGE_WORDS}|on hold|fell through|(?:rained|washed|pulled|ran) out)\b`
/** People give a reason or an objection when something did not go as planned. */
const EXCUSE = /因|由于|但|可惜|遗憾|\b(?:because|due to|owing to|but|however|sadly)\b/u
const CAVEAT = withFlags('g', NEGATION, CHANGE, LATER, ENGLISH_CHANGE, EXCUSE)
/** Praise and amounts that are built from the same characters. */
const HARMLESS = /不[错少断低]|非常|无[比论]|改[善进]|\bno (?:fewer|less) than\b/gu

const plain = (note: string): string => normal(note).replace(HARMLESS, ' ')

export const caveatsOf = ({ reports }: ProgressRow): string[] =>
  reports.flatMap(({ note = '' }) => (plain(note).search(CAVEAT) < 0 ? [] : note))

/** What a caveat is about: 讲座 in 讲座没办. */
export const subjectOf = (caveat: string): string[] => keyTerms(plain(caveat).replace(CAVEAT, ' '))
