/** The seasons and the school holidays of the north, each with the months that it can mean. */
export const SEASONS: readonly [RegExp, string][] = [
  [/(?<![青新])春[季天]?|\bspring\b/giu, '2-5月'],
  [/夏[季天]?|暑[期假]|\bsummer\b/giu, '6-9月'],
  [/秋[季天]?|\bautumn\b|(?<=\bthe )fall\b/giu, '9-11月'],
  [/冬[季天]?|寒假|\bwinter\b/giu, '11月、12月、1月、2月'],
]
