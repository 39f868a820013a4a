import { readFileSync } from 'node:fs'
import { join } from 'node:path'

export type CodeBlock = { language: string; code: string }

/** The fenced code blocks of a page under docs/, in order. */
export function docBlocks(page: string): CodeBlock[] {
  const text = readFileSync(join(import.meta.dirname, '../../docs', page), 'utf8')
  return [...text.matchAll(/^ *```(\w*)\n([^]*?)^ *```/gmu)].map(([, language = '', code = '']) => ({
    language,
    code,
  }))
}

/** The first code block of this language in a page under docs/. */
export function docExample(page: string, language: string): string {
  const block = docBlocks(page).find((one) => one.language === language)
  if (block === undefined) throw new Error(`${page} has no ${language} example`)
  return block.code
}
