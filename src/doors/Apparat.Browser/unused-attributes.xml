<!-- Only a compiler reads these, so the site does not download them. -->
<linker>
  <assembly fullname="System.Private.CoreLib">
    <type fullname="System.Runtime.CompilerServices.CompilerGeneratedAttribute">
      <attribute internal="RemoveAttributeInstances" />
    </type>
    <type fullname="System.Runtime.CompilerServices.NullableAttribute">
      <attribute internal="RemoveAttributeInstances" />
    </type>
    <type fullname="System.Runtime.CompilerServices.NullableContextAttribute">
      <attribute internal="RemoveAttributeInstances" />
    </type>
    <type fullname="System.Runtime.CompilerServices.TupleElementNamesAttribute">
      <attribute internal="RemoveAttributeInstances" />
    </type>
    <type fullname="System.CodeDom.Compiler.GeneratedCodeAttribute">
      <attribute internal="RemoveAttributeInstances" />
    </type>
    <type fullname="System.Runtime.CompilerServices.IteratorStateMachineAttribute">
      <attribute internal="RemoveAttributeInstances" />
    </type>
  </assembly>
  <assembly fullname="System.Text.RegularExpressions">
    <type fullname="System.Text.RegularExpressions.GeneratedRegexAttribute">
      <attribute internal="RemoveAttributeInstances" />
    </type>
  </assembly>
</linker>
