/** The language of terminal messages. The log and machine-readable output are never translated. */

/** English only under an English locale; `C`, `POSIX` and no locale at all give Chinese. */
export function terminalLanguage(
  env: Record<string, string | undefined>,
  platform: NodeJS.Platform,
): 'zh' | 'en' {
  const locale =
    env['GONGNI_LANG'] ||
    env['LC_ALL'] ||
    env['LC_MESSAGES'] ||
    env['LANG'] ||
    // Windows sets none of these. Elsewhere Intl would report en-US for a missing locale.
    (platform === 'win32' ? new Intl.DateTimeFormat().resolvedOptions().locale : '')
  return /^en(?![a-z])/i.test(locale) ? 'en' : 'zh'
}

/** Picks a message's translation. Call it when printing, not at import: `.env` may set the language. */
export const tr = <Text extends string>(zh: Text, en: Text): Text =>
  terminalLanguage(process.env, process.platform) === 'en' ? en : zh

/** For lines that scripts match by their English words, which must be present in every locale. */
export const bilingual = (zh: string, en: string): string => tr(`${zh} / ${en}`, en)
