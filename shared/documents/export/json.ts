import { encodeUtf8 } from 'lib0/string'
import type * as Y from 'yjs'
import { embedFiles } from '#shared/plan/files/embeddedFile.ts'
import type { FileContents } from '#shared/plan/files/file.ts'
import { MAX_IMPORT_BYTES } from '#shared/plan/validation/limits.ts'
import type { Amount, Plan } from '#shared/plan/plan.ts'
import { moneyOfPlan, whatIsLeft, totalIncome } from '#shared/reading/budget/remainder.ts'
import { JSON_HEADER } from '#shared/reading/inputs/planJson.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { withSourceOffsets } from '#shared/reading/reader/lines.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import type { Adoption } from './adoption.ts'
import { exportedBody, exportedFront } from './exportedText.ts'
import type { WrittenText } from './losses.ts'

type MoneyTotals = { income: Amount[]; spending: Amount[] | null; left: Amount | null }

/** The sums of a plan that has income. `left` is negative if it overspends, and null stands for what is undecided. */
function moneyTotals(plan: Plan): MoneyTotals | undefined {
  if (plan.income === undefined) return undefined
  const money = moneyOfPlan(plan)
  const income = totalIncome(money)
  if (money.combination === 'undecided') return { income, spending: null, left: null }
  const remainder = whatIsLeft(money)
  const sign = remainder?.state === 'left' ? 1 : -1
  const left = remainder && { ...remainder.amount, value: sign * remainder.amount.value }
  return { income, spending: money.totals, left }
}

/**
 * Writes the stored text, not the rendered one, so that automatic numbers and corrections are still editable after
 * an import. A long plan is not indented, to stay within the import limit.
 */
export function writeJson(
  doc: Y.Doc,
  frozen?: Plan,
  adoption?: Adoption,
  images?: FileContents,
): WrittenText {
  const { front: stored, blocks } = blocksOfDoc(doc)
  const front = exportedFront(doc, stored)
  const body = exportedBody(doc)
  const plan = frozen ?? withSourceOffsets(readPlan(front, blocks), front, blocks)
  const money = moneyTotals(plan)
  const files = images?.size ? embedFiles(images) : undefined
  // People who read the file come for the typed plan.
  const readable = JSON.stringify({ ...JSON_HEADER, adoption, money, plan, front, body, files }, null, 2)
  const fits = encodeUtf8(readable).length <= MAX_IMPORT_BYTES
  const text = fits ? readable : JSON.stringify({ ...JSON_HEADER, adoption, money, front, body, plan, files })
  return { text: `${text}\n`, losses: [] }
}
