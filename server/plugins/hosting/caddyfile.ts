/** Puts the lines of our Caddyfile into the server's, between marks, and takes them out again. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { cliError } from '../../cli/command.ts'
import { CADDYFILE, type Site } from './places.ts'

const BEGIN = '# BEGIN gongni install'
const END = '# END gongni install'
const MARKED = new RegExp(String.raw`^[ \t]*${BEGIN}\r?\n(?:(?!${BEGIN})[^])*?${END}(?:\r?\n|$)`, 'gm')
/** The block of global options is the only one without a name. */
const OPTIONS_START = /^[ \t]*\{[ \t]*(?:#.*)?\r?\n/m

/** A Caddyfile has one block of global options, so ours go into the server's. */
export type CaddyfileLines = { options: string; site: string }

export function linesFor({ domain, port }: Site): CaddyfileLines {
  const text = readFileSync(join(import.meta.dirname, 'Caddyfile'), 'utf8')
    .replaceAll('{$GONGNI_DOMAIN}', domain)
    .replaceAll('{$GONGNI_UPSTREAM}', `127.0.0.1:${port}`)
  const [, options = '', site = ''] = /^\{\n([^]*?)^\}\n+([^]*)/m.exec(text) ?? []
  return { options, site }
}

/** The file as it was before `withLines`, with whatever others have changed since. */
export function withoutCaddyfileLines(text: string): string {
  const rest = text.replaceAll(MARKED, '')
  if (rest.includes(BEGIN) || rest.includes(END))
    throw cliError(
      `${CADDYFILE} 里的“${BEGIN}”和“${END}”不成对。请补齐，或删掉它们和其间的内容。`,
      `“${BEGIN}” and “${END}” do not pair up in ${CADDYFILE}. Add the missing one, or delete them with the lines between.`,
    )
  return rest === text ? text : rest.replace(/^\{\n\}\n/, '')
}

export function withLines(theirs: string, { options, site }: CaddyfileLines): string {
  const markedOptions = options === '' ? '' : `\t${BEGIN}\n${options}\t${END}\n`
  const markedSite = `${BEGIN}\n${site}${END}\n`
  // A file's only site may go without braces, and must then come last.
  if (!OPTIONS_START.test(theirs))
    return (options === '' ? '' : `{\n${markedOptions}}\n`) + markedSite + theirs
  const text = theirs.replace(OPTIONS_START, (start) => start + markedOptions)
  return `${text}${text.endsWith('\n') ? '' : '\n'}${markedSite}`
}
