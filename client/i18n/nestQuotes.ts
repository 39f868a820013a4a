const INNER: Record<string, string> = { '“': '‘', '”': '’', '「': '『', '」': '』' }

/** Gives a quotation inside another its own marks: “庆“三八”活动” becomes “庆‘三八’活动”. */
export const nestQuotes = (message: string): string =>
  message.replace(
    /([“「])((?:[^“”「」]|[“「][^“”「」]*[”」])*)([”」])/gu,
    (_, open: string, words: string, close: string) =>
      open + words.replace(/[“”「」]/gu, (mark) => INNER[mark] ?? mark) + close,
  )
