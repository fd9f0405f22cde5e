# Counts sides.csv without any of Apparat's code: awk -f recount.awk unable.csv record.csv sides.csv
# sides.csv is model-labelled from recollection. It checks the arithmetic, and is not the record that ships.
BEGIN { FS = "," }
FNR == 1 { file++; next }
file == 1 { unable[$1] = $2 }
file == 2 && $2 == "Central Committee" {
  who[++seats] = $1; from[seats] = $3; until[seats] = $4 == "" ? "9999-12-31" : $4
  if ($3 <= "1922-04-03") old[$1]
}
file == 3 {
  split("", n); restored = 0
  for (i = 1; i <= seats; i++)
    if (from[i] <= $1 && $1 < until[i] && able(who[i])) n[(who[i] in old), (index("; " $4 ";", "; " who[i] ";") == 0)]++
  for (name in old) restored += able(name)
  yes = n[1, 1] + n[0, 1]
  printf "%d:%d %d:%d %d %d/%d\n", n[1, 1], n[1, 0], n[0, 1], n[0, 0], yes - needs(yes + n[1, 0] + n[0, 0]) + 1, n[1, 1], needs(restored)
}
function able(name) { return !(name in unable) || $1 < unable[name] }
function needs(voters) { return $3 == "half" ? int(voters / 2) + 1 : int((2 * voters + 2) / 3) }
