<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.intarsia</groupId>
  <artifactId>intarsia</artifactId>
  <version>0.9.0</version>
  <packaging>pom</packaging>
  <name>Intarsia</name>
  <description>A library for virtual-machine images: every piece of every image stored once, every disk given back bit for bit.</description>

  <modules>
    <module>build/testing</module>
    <module>core/bytes</module>
    <module>core/formats</module>
    <module>core/filesystems</module>
    <module>core/store</module>
    <module>core/sqlite</module>
    <module>core/catalog</module>
    <module>core/packages</module>
    <module>core/versions</module>
    <module>core/host</module>
    <module>core/disks</module>
    <module>core/inspect</module>
    <module>core/operations</module>
    <module>core/library</module>
    <module>core/mirror</module>
    <module>vm/live</module>
    <module>vm/nbd</module>
    <module>vm/backup</module>
    <module>vm/boot</module>
    <module>vm/fuse</module>
    <module>vm/directory</module>
    <module>extras/pictures</module>
    <module>vm/maintain</module>
    <module>core/text</module>
    <module>app/remote</module>
    <module>app/command</module>
    <module>app/server</module>
    <module>app/nightly</module>
    <module>core/cluster</module>
    <module>app/cli</module>
    <module>interop</module>
    <module>build/runner</module>
    <module>benchmarks</module>
    <module>examples/embedding</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <!-- With -Dtest=NAME, most modules have no such test. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <!-- As in build/junit.sh, so that paths into the source tree are the same for all modules. -->
    <intarsia.testDirectory>${maven.multiModuleProjectDirectory}/app/cli</intarsia.testDirectory>
    <error-prone.version>2.54.0</error-prone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <jazzer.version>0.30.0</jazzer.version>
    <zstd-jni.version>1.6.0-3</zstd-jni.version>
    <aircompressor.version>2.0.3</aircompressor.version>
    <xz.version>1.13</xz.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <cvss-calculator.version>1.5.1</cvss-calculator.version>
    <hash4j.version>0.32.0</hash4j.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <sqlite-jdbc.version>3.55.0.0</sqlite-jdbc.version>
    <picocli.version>4.7.7</picocli.version>
    <slf4j.version>2.0.20</slf4j.version>
    <jackson.version>3.3.1</jackson.version>
    <lucene.version>10.6.1</lucene.version>
    <jetty.version>12.1.16</jetty.version>
    <commonmark.version>0.33.0</commonmark.version>
    <jte.version>3.2.5</jte.version>
    <nimbus-jose-jwt.version>10.11.2</nimbus-jose-jwt.version>
    <angus-mail.version>2.0.5</angus-mail.version>
    <subethasmtp.version>7.2.2</subethasmtp.version>
    <prometheus.version>1.10.0</prometheus.version>
    <selenium.version>4.55.0</selenium.version>
    <aws.version>2.61.10</aws.version>
    <postgresql.version>42.7.15</postgresql.version>
    <hikari.version>7.1.0</hikari.version>
    <tomlj.version>2.2.0</tomlj.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-bytes</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-bytes</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-formats</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-filesystems</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-filesystems</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-store</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-sqlite</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-catalog</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-versions</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-versions</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-disks</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-inspect</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-operations</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-library</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-live</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-nbd</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-backup</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-boot</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-fuse</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-directory</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-pictures</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-packages</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-maintain</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-text</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-host</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-mirror</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-nightly</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-remote</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-command</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><version>${jazzer.version}</version></dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${zstd-jni.version}</version></dependency>
      <dependency><groupId>io.airlift</groupId><artifactId>aircompressor</artifactId><version>${aircompressor.version}</version></dependency>
      <dependency>
        <groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons-compress.version}</version>
        <exclusions>
          <!-- for archive formats that nothing here reads -->
          <exclusion><groupId>commons-codec</groupId><artifactId>commons-codec</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.tukaani</groupId><artifactId>xz</artifactId><version>${xz.version}</version></dependency>
      <dependency><groupId>com.dynatrace.hash4j</groupId><artifactId>hash4j</artifactId><version>${hash4j.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpg-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><version>${sqlite-jdbc.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>us.springett</groupId><artifactId>cvss-calculator</artifactId><version>${cvss-calculator.version}</version></dependency>
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-core</artifactId><version>${lucene.version}</version></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><version>${jetty.version}</version></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-unixdomain-server</artifactId><version>${jetty.version}</version></dependency>
      <dependency><groupId>gg.jte</groupId><artifactId>jte-runtime</artifactId><version>${jte.version}</version></dependency>
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId><version>${commonmark.version}</version></dependency>
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId><version>${commonmark.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>${nimbus-jose-jwt.version}</version></dependency>
      <dependency><groupId>org.eclipse.angus</groupId><artifactId>angus-mail</artifactId><version>${angus-mail.version}</version></dependency>
      <dependency><groupId>com.github.davidmoten</groupId><artifactId>subethasmtp</artifactId><version>${subethasmtp.version}</version><exclusions><exclusion><groupId>org.eclipse.angus</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><version>${selenium.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-cluster</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-cluster</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><version>${aws.version}</version>
        <exclusions>
          <!-- other HTTP clients than the JDK's -->
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><version>${aws.version}</version></dependency>
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version></dependency>
      <dependency><groupId>org.checkerframework</groupId><artifactId>checker-qual</artifactId><version>4.5.0</version></dependency>
      <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><version>${hikari.version}</version></dependency>
      <dependency><groupId>org.tomlj</groupId><artifactId>tomlj</artifactId><version>${tomlj.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <includes><include>**/*Test.java</include></includes>
            <workingDirectory>${intarsia.testDirectory}</workingDirectory>
            <!-- Some classes leave threads or memory behind. ./check notices that and starts a new JVM, which Surefire cannot do. -->
            <reuseForks>false</reuseForks>
            <!-- The launcher's options keep the JVM's compilers from taking a large part of the processors. -->
            <argLine>"@${maven.multiModuleProjectDirectory}/app/cli/src/launch/compiler.options" "@${maven.multiModuleProjectDirectory}/build/test-jvm.options"</argLine>
            <!-- build/junit.sh reads the variables with constant values from here. -->
            <environmentVariables>
              <JAVA_HOME>${java.home}</JAVA_HOME>
              <!-- Debian's default PATH has the file system tools only for root. -->
              <PATH>${java.home}/bin:${env.PATH}:/usr/sbin:/sbin</PATH>
              <!-- The JVM treats file names as UTF-8 only in a UTF-8 locale. -->
              <LC_ALL>C.UTF-8</LC_ALL>
              <!-- As in the launcher: freed native memory is reused instead of being returned to the system. -->
              <MALLOC_TRIM_THRESHOLD_>268435456</MALLOC_TRIM_THRESHOLD_>
              <MALLOC_MMAP_THRESHOLD_>67108864</MALLOC_MMAP_THRESHOLD_>
              <!-- Tests must never use the store that this host is configured with. -->
              <INTARSIA_HOST_CONFIG>/dev/null</INTARSIA_HOST_CONFIG>
            </environmentVariables>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
        </plugin>
        <plugin><groupId>gg.jte</groupId><artifactId>jte-maven-plugin</artifactId><version>${jte.version}</version></plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-source-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <googleJavaFormat><version>2.0.0</version></googleJavaFormat>
            </java>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>3.10</version></requireMavenVersion>
                <requireJavaVersion><version>25</version></requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <executions>
          <execution><goals><goal>check</goal></goals><phase>verify</phase></execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
        <executions>
          <execution><id>sources</id><goals><goal>jar-no-fork</goal></goals><phase>verify</phase></execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Active in each module that has tests. -->
      <id>junit</id>
      <activation>
        <file><exists>${basedir}/src/test/java</exists></file>
        <property><name>!maven.test.skip</name></property>
      </activation>
      <dependencies>
        <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-testing</artifactId><version>${project.version}</version><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- How ./check compiles: with Error Prone and NullAway, and with warnings as errors. The result has its own directory, because
           Maven would not compile again what a plain build has compiled. -->
      <id>checked</id>
      <properties>
        <!-- Error Prone tries every check on every syntax node. These concern libraries that the code does not use, or only style. -->
        <error-prone.unused>
          <!-- Android, Robolectric, RxJava and SWIG -->
          -Xep:OutlineNone:OFF -Xep:RobolectricShadowDirectlyOn:OFF -Xep:RxReturnValueIgnored:OFF -Xep:SwigMemoryLeak:OFF -Xep:BundleDeserializationCast:OFF
          -Xep:FragmentInjection:OFF -Xep:FragmentNotInstantiable:OFF -Xep:IsLoggableTagLength:OFF -Xep:MislabeledAndroidString:OFF -Xep:ParcelableCreator:OFF
          -Xep:RectIntersectReturnValueIgnored:OFF -Xep:WakelockReleasedDangerously:OFF
          <!-- dependency injection -->
          -Xep:GuiceNestedCombine:OFF -Xep:UnnecessaryAssignment:OFF -Xep:UnnecessaryQualifier:OFF -Xep:AssistedInjectAndInjectOnSameConstructor:OFF
          -Xep:CloseableProvides:OFF -Xep:InjectInvalidTargetingOnScopingAnnotation:OFF -Xep:InjectMoreThanOneScopeAnnotationOnClass:OFF
          -Xep:InjectOnConstructorOfAbstractClass:OFF -Xep:InjectOnMemberAndConstructor:OFF -Xep:InjectScopeAnnotationOnInterfaceOrAbstractClass:OFF
          -Xep:InjectedConstructorAnnotations:OFF -Xep:JavaxInjectOnAbstractMethod:OFF -Xep:JavaxInjectOnFinalField:OFF -Xep:MisplacedScopeAnnotations:OFF
          -Xep:MoreThanOneInjectableConstructor:OFF -Xep:OverlappingQualifierAndScopeAnnotation:OFF -Xep:QualifierOrScopeOnInjectMethod:OFF
          -Xep:AndroidInjectionBeforeSuper:OFF -Xep:DaggerProvidesNull:OFF -Xep:EmptySetMultibindingContributions:OFF -Xep:UseBinds:OFF
          -Xep:GuiceAssistedInjectScoping:OFF -Xep:GuiceAssistedParameters:OFF -Xep:GuiceInjectOnFinalField:OFF -Xep:OverridesGuiceInjectableMethod:OFF
          -Xep:OverridesJavaxInjectableMethod:OFF -Xep:ProvidesMethodOutsideOfModule:OFF
          <!-- AutoValue -->
          -Xep:AutoValueBoxedValues:OFF -Xep:AutoValueBuilderDefaultsInConstructor:OFF -Xep:AutoValueFinalMethods:OFF -Xep:AutoValueImmutableFields:OFF
          -Xep:AutoValueSubclassLeaked:OFF -Xep:DoNotMockAutoValue:OFF -Xep:AutoValueConstructorOrderChecker:OFF
          <!-- Flogger and Joda-Time -->
          -Xep:FloggerArgumentToString:OFF -Xep:FloggerFormatString:OFF -Xep:FloggerLogString:OFF -Xep:FloggerLogVarargs:OFF -Xep:FloggerPerWithoutRateLimit:OFF
          -Xep:FloggerSplitLogStatement:OFF -Xep:FloggerStringConcatenation:OFF -Xep:JodaConstructors:OFF -Xep:JodaDateTimeConstants:OFF
          -Xep:JodaDurationWithMillis:OFF -Xep:JodaInstantWithMillis:OFF -Xep:JodaNewPeriod:OFF -Xep:JodaPlusMinusLong:OFF -Xep:JodaTimeConverterManager:OFF
          -Xep:JodaToSelf:OFF -Xep:JodaWithDurationAddedLong:OFF
          <!-- Protocol Buffers -->
          -Xep:AvoidValueSetter:OFF -Xep:LiteByteStringUtf8:OFF -Xep:LiteEnumValueOf:OFF -Xep:LiteProtoToString:OFF -Xep:MixedDescriptors:OFF
          -Xep:PrivateSecurityContractProtoAccess:OFF -Xep:ProtoBuilderReturnValueIgnored:OFF -Xep:ProtoStringFieldReferenceEquality:OFF
          -Xep:ProtoTruthMixedDescriptors:OFF -Xep:ProtocolBufferOrdinal:OFF -Xep:SetUnrecognized:OFF -Xep:WrongOneof:OFF -Xep:ProtoDurationGetSecondsGetNano:OFF
          -Xep:ProtoTimestampGetSecondsGetNano:OFF
          <!-- Guava -->
          -Xep:CheckNotNullMultipleTimes:OFF -Xep:ExpensiveLenientFormatString:OFF -Xep:FutureTransformAsync:OFF -Xep:FuturesGetCheckedIllegalExceptionType:OFF
          -Xep:FuzzyEqualsShouldNotBeUsedInEqualsMethod:OFF -Xep:MultimapKeys:OFF -Xep:PreconditionsCheckNotNullRepeated:OFF
          -Xep:PreconditionsInvalidPlaceholder:OFF -Xep:ThrowIfUncheckedKnownChecked:OFF -Xep:ThrowIfUncheckedKnownUnchecked:OFF -Xep:UnnecessaryCopy:OFF
          -Xep:LenientFormatStringValidation:OFF -Xep:AsyncCallableReturnsNull:OFF -Xep:AsyncFunctionReturnsNull:OFF -Xep:CacheLoaderNull:OFF
          <!-- JUnit 3 and 4, Mockito and Truth -->
          -Xep:ChainedAssertionLosesContext:OFF -Xep:DirectInvocationOnMock:OFF -Xep:DoNotMock:OFF -Xep:ExtendingJUnitAssert:OFF
          -Xep:JUnit3FloatingPointComparisonWithoutDelta:OFF -Xep:JUnit3TestNotRun:OFF -Xep:JUnit4ClassAnnotationNonStatic:OFF -Xep:JUnit4ClassUsedInJUnit3:OFF
          -Xep:JUnit4EmptyMethods:OFF -Xep:JUnit4SetUpNotRun:OFF -Xep:JUnit4TearDownNotRun:OFF -Xep:JUnit4TestNotRun:OFF -Xep:JUnit4TestsNotRunWithinEnclosed:OFF
          -Xep:JUnitAmbiguousTestClass:OFF -Xep:JUnitParameterMethodNotFound:OFF -Xep:MockIllegalThrows:OFF -Xep:MockNotUsedInProduction:OFF -Xep:MockitoUsage:OFF
          -Xep:ParametersButNotParameterized:OFF -Xep:RuleNotRun:OFF -Xep:ShouldHaveEvenArgs:OFF -Xep:StaticMockMember:OFF
          -Xep:TestParametersNotInitialized:OFF -Xep:TheoryButNoTheories:OFF -Xep:TruthAssertExpected:OFF -Xep:TruthConstantAsserts:OFF -Xep:TruthGetOrDefault:OFF
          -Xep:TruthIncompatibleType:OFF -Xep:FloatingPointAssertionWithinEpsilon:OFF
          <!-- Error Prone's own annotations and API -->
          -Xep:ASTHelpersSuggestions:OFF -Xep:BugPatternNaming:OFF -Xep:CompileTimeConstant:OFF -Xep:ForOverride:OFF -Xep:IncompatibleModifiers:OFF
          -Xep:InjectOnBugCheckers:OFF -Xep:MemoizeConstantVisitorStateLookups:OFF -Xep:MisformattedTestData:OFF -Xep:MissingRefasterAnnotation:OFF
          -Xep:MissingTestCall:OFF -Xep:NonFinalCompileTimeConstant:OFF -Xep:PreferInstanceofOverGetKind:OFF -Xep:RequiredModifiers:OFF -Xep:RestrictedApi:OFF
          -Xep:TreeToString:OFF -Xep:TypeEquals:OFF -Xep:UnnecessaryMethodInvocationMatcher:OFF -Xep:NoCanIgnoreReturnValueOnClasses:OFF
          -Xep:CompatibleWithAnnotationMisuse:OFF -Xep:IncompatibleArgumentType:OFF -Xep:Immutable:OFF
          -Xep:AnnotateFormatMethod:OFF -Xep:DoNotCallSuggester:OFF -Xep:InlineMeInliner:OFF -Xep:InlineMeSuggester:OFF
          <!-- style: names, comments, and other ways to write the same code -->
          -Xep:AlmostJavadoc:OFF -Xep:AmbiguousMethodReference:OFF -Xep:AssertThrowsBlockToExpression:OFF -Xep:AssertThrowsMinimizer:OFF
          -Xep:AvoidCommonTypeNames:OFF -Xep:BooleanLiteral:OFF -Xep:BoxingComparator:OFF -Xep:CanonicalDuration:OFF -Xep:DeeplyNested:OFF
          -Xep:EffectivelyPrivate:OFF -Xep:ExposedPrivateType:OFF -Xep:FormatStringShouldUsePlaceholders:OFF -Xep:InconsistentCapitalization:OFF
          -Xep:InlineFormatString:OFF -Xep:InlineTrivialConstant:OFF -Xep:JavaDurationGetSecondsToToSeconds:OFF -Xep:JdkObsolete:OFF
          -Xep:MultipleNullnessAnnotations:OFF -Xep:MultipleParallelOrSequentialCalls:OFF -Xep:NamedLikeContextualKeyword:OFF -Xep:NonApiType:OFF
          -Xep:NonCanonicalType:OFF -Xep:NotJavadoc:OFF -Xep:ObjectEqualsForPrimitives:OFF -Xep:ObjectsHashCodePrimitive:OFF
          -Xep:SameNameButDifferent:OFF -Xep:StringCharset:OFF -Xep:SuperCallToObjectMethod:OFF -Xep:ThreadJoinLoop:OFF -Xep:UnnecessaryLongToIntConversion:OFF
          -Xep:UnusedTypeParameter:OFF -Xep:VoidUsed:OFF
        </error-prone.unused>
      </properties>
      <build>
        <directory>${project.basedir}/target/checked</directory>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <showWarnings>true</showWarnings>
                <compilerArgs>
                  <arg>-Xlint:all,-processing,-classfile,-path,-serial,-restricted,-this-escape,-try</arg>
                  <arg>-Werror</arg>
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>-XDprocloader=SharedPlugins</arg>
                  <arg>-XDstringConcat=inline</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                  <!-- Maven selects javac's slowest name table unless it finds the second argument, but javac ignores the "false". As the
                       value of -Xmaxwarns it has no effect, because javac then keeps its default limit. -->
                  <arg>-Xmaxwarns</arg>
                  <arg>-XDuseUnsharedTable=false</arg>
                  <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/generated-(test-)?sources/.* -XepOpt:NullAway:AnnotatedPackages=io.intarsia -Xep:StringConcatToTextBlock:OFF -Xep:MissingSummary:OFF -Xep:ArrayRecordComponent:OFF -Xep:MixedMutabilityReturnType:OFF -Xep:NullAway:ERROR -Xep:StringCaseLocaleUsage:ERROR -Xep:DefaultCharset:ERROR ${error-prone.unused}</arg>
                </compilerArgs>
                <annotationProcessorPaths>
                  <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${error-prone.version}</version></path>
                  <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
                </annotationProcessorPaths>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <profile>
      <!-- Builds the program for its users, and the tests for every tier of ./check but the default one, each in its own directory. -->
      <id>program</id>
      <properties>
        <intarsia.output>program</intarsia.output>
        <skipTests>true</skipTests>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
      <build>
        <directory>${project.basedir}/target/${intarsia.output}</directory>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <compilerArgs>
                  <arg>-XDstringConcat=inline</arg>
                </compilerArgs>
                <proc>none</proc>
                <showWarnings>false</showWarnings>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
  </profiles>
</project>
