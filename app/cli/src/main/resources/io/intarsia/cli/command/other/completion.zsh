#compdef intarsia
# Zsh completion for intarsia. The program reads the command line and prints "files" or "words",
# followed by the candidates. The shell never evaluates them.
_complete_intarsia() {
  local program=${${(Q)words[1]}/#\~\//$HOME/} line="${words[1,CURRENT-1]} $PREFIX"
  local -a answer
  whence -p -- "$program" >/dev/null || program=intarsia
  compset -P 1 '--[^=]#='
  answer=("${(@f)$(INTARSIA_COMPLETE=$line INTARSIA_COMPLETE_END=$PREFIX \
    command "$program" completion zsh </dev/null 2>/dev/null)}")
  if [[ $answer[1] == (files|words) && $#answer -gt 1 ]]; then
    compadd -S '' -- ${(M)answer[2,-1]:#*/}
    compadd -- ${answer[2,-1]:#*/}
    return 0
  fi
  [[ $answer[1] != words ]] && _files
}
if [[ $funcstack[1] == _intarsia ]]; then
  _complete_intarsia # loaded from $fpath
else
  (($+functions[compdef])) || { autoload -Uz compinit && compinit; }
  compdef _complete_intarsia intarsia
fi
