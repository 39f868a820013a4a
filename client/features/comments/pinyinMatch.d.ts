// The package declares only its main build.
declare module 'pinyin-match/es/traditional.js' {
  const pinyin: { match: (text: string, query: string) => [number, number] | false }
  export default pinyin
}
