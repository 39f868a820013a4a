import { readFileSync, statSync } from 'node:fs'
import { isBundle, MAX_BUNDLE_BYTES } from '#shared/documents/bundle/format.ts'
import { reportVerdict } from '#shared/documents/bundle/report.ts'
import { type Expected, verifyBundle } from '#shared/documents/bundle/verify.ts'
import { printable } from '#shared/documents/export/characters.ts'
import { blocksToText } from '#shared/documents/export/text.ts'
import { reportDocx, VERDICT_WORDS } from '#shared/documents/verify/report.ts'
import { verifyDocx } from '#shared/documents/verify/verifyDocx.ts'
import { errorMessage } from '../lib/errors.ts'
import { tr } from '../lib/locale.ts'
import { command, CliError, cliError } from './command.ts'

const OPTIONS = { code: { type: 'string' }, key: { type: 'string' }, text: { type: 'boolean' } } as const

type Options = Expected & { text?: boolean | undefined }
type Outcome = { ok: boolean; lines: string[] }

const language = (): 'zh-Hans' | 'en' => tr('zh-Hans', 'en')

function readBytes(path: string): Uint8Array {
  try {
    if (statSync(path).size <= MAX_BUNDLE_BYTES) return readFileSync(path)
  } catch (cause) {
    throw new CliError(tr(`无法读取 ${path}：`, `Cannot read ${path}: `) + errorMessage(cause))
  }
  throw cliError(`${path} 太大，无法校验。`, `${path} is too large to check.`)
}

async function checkBundle(bytes: Uint8Array, options: Options): Promise<Outcome> {
  const verdict = await verifyBundle(bytes, options)
  const lines = reportVerdict(verdict, language())
  if (verdict.ok && options.text) lines.push('', blocksToText(verdict.bundle.text.document.blocks))
  return { ok: verdict.ok, lines }
}

function checkDocx(bytes: Uint8Array, { code, key, text }: Options): Outcome {
  if (key !== undefined)
    throw cliError(
      'Word 文件没有签名，--key 只用于存档凭证。',
      'A Word file is not signed; --key is for a bundle.',
      2,
    )
  const verdict = verifyDocx(bytes, TextDecoder, code)
  const words = VERDICT_WORDS[language()]
  const { answer, passages, notes } = reportDocx(verdict, language())
  const side = (label: string, passage: string): string =>
    `  ${label}${tr('：', ': ')}${passage.replaceAll('\n', '\n    ') || words.nothing}`
  const differences = passages.flatMap(({ place, adopted, found }, index) => [
    `${index + 1}. ${words.places[place]}`,
    ...(place === 'text' ? [side(words.adopted, adopted)] : []),
    side(words.found, found),
  ])
  const lines = [answer, ...differences, ...notes]
  if (verdict.answer === 'same' && text) lines.push('', blocksToText(verdict.document.blocks))
  return { ok: verdict.answer === 'same', lines }
}

/** `verify FILE [--code CODE] [--key KEY] [--text]`: needs no server and no data folder. */
export const verifyCommand = command(OPTIONS, async ({ values, positionals: [path, ...rest] }) => {
  if (path === undefined || rest.length > 0)
    throw cliError('请给出一个 Word 文件或存档凭证。', 'Name one Word file or bundle.', 2)
  const bytes = readBytes(path)
  const { ok, lines } = isBundle(path, bytes) ? await checkBundle(bytes, values) : checkDocx(bytes, values)
  // Control characters in the file could rewrite the verdict on a terminal.
  const report = printable(lines.join('\n'))
  if (!ok) throw new CliError(report)
  console.log(report)
  return 0
})
