/** The words of a title that say which term or half of a year it covers. */
export const TERM =
  /[上下](?=半?[学學]期|半年)|(?<=第)[一二12](?=[学學]期)|[春秋](?=季?[学學]期|季(?:工[会會作]|[计計][划劃畫]|$))|\b(?:spring|autumn|fall)(?= (?:term|semester|\d))/giu

export const namesTerm = (title: string | null): boolean => (title ?? '').search(TERM) >= 0
